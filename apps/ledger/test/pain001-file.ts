/** Writes small pain.001 files. All banks and accounts are invented. */

/** Returns a German IBAN with valid check digits. */
export function iban(account: number, bankCode = "12345678"): string {
  const number = `${bankCode}${String(account).padStart(10, "0")}`;
  return `DE${String(98n - (BigInt(`${number}131400`) % 97n)).padStart(2, "0")}${number}`;
}

/** An IBAN, or `SORT-CODE:NUMBER`. */
function partyOf(party: "Dbtr" | "Cdtr", account: string): string {
  const [bank = "", number] = account.split(":");
  if (number === undefined) return `<${party}Acct><Id><IBAN>${account}</IBAN></Id></${party}Acct>`;
  const agent = `<${party}Agt><FinInstnId><ClrSysMmbId><MmbId>${bank}</MmbId></ClrSysMmbId></FinInstnId></${party}Agt>`;
  return `${agent}<${party}Acct><Id><Othr><Id>${number}</Id></Othr></Id></${party}Acct>`;
}

export interface CreditTransfer {
  readonly id?: string;
  readonly to: string;
  readonly amount: string;
  readonly text?: string;
  readonly invoice?: string;
}

function transferOf({ id = "NOTPROVIDED", to, amount, text, invoice }: CreditTransfer): string {
  const free = text === undefined ? "" : `<Ustrd>${text}</Ustrd>`;
  const structured = invoice === undefined ? "" : `<Strd><RfrdDocInf><Nb>${invoice}</Nb></RfrdDocInf></Strd>`;
  return (
    `<CdtTrfTxInf><PmtId><EndToEndId>${id}</EndToEndId></PmtId><Amt><InstdAmt Ccy="EUR">${amount}</InstdAmt></Amt>` +
    `${partyOf("Cdtr", to)}<RmtInf>${free}${structured}</RmtInf></CdtTrfTxInf>`
  );
}

/** Returns a file that asks for execution on `date`. */
export function pain001(
  from: string,
  transfers: readonly CreditTransfer[],
  date = "2026-03-27",
  messageId = date,
  created = date,
): string {
  return `<Document xmlns="urn:iso:std:iso:20022:tech:xsd:pain.001.001.03"><CstmrCdtTrfInitn>
<GrpHdr><MsgId>${messageId}</MsgId><CreDtTm>${created}T08:00:00</CreDtTm><NbOfTxs>${transfers.length}</NbOfTxs></GrpHdr>
<PmtInf><PmtMtd>TRF</PmtMtd><ReqdExctnDt>${date}</ReqdExctnDt>${partyOf("Dbtr", from)}
${transfers.map(transferOf).join("\n")}
</PmtInf></CstmrCdtTrfInitn></Document>
`;
}
