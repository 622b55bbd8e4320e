/** Checks international bank account numbers. Rules 7 decide with these functions, so their results must not change. */

/** The length of each country's IBANs. An id of no such country has their form by chance, as AC0000000000001 does. */
const LENGTHS: ReadonlyMap<string, number> = new Map(
  (
    "AD24 AE23 AL28 AT20 AZ28 BA20 BE16 BG22 BH22 BI27 BR29 BY28 CH21 CR22 CY28 CZ24 DE22 DJ27 DK18 DO28 EE20 EG29 " +
    "ES24 FI18 FK18 FO18 FR27 GB22 GE22 GI23 GL18 GR27 GT28 HN28 HR21 HU28 IE22 IL23 IQ23 IS26 IT27 JO30 KW30 KZ20 " +
    "LB28 LC32 LI21 LT20 LU20 LV21 LY25 MC27 MD24 ME22 MK19 MN20 MR27 MT31 MU30 NI28 NL18 NO15 OM23 PK24 PL28 PS29 " +
    "PT25 QA29 RO24 RS22 RU33 SA24 SC31 SD18 SE24 SI19 SK24 SM27 SO23 ST25 SV28 TL23 TN24 TR26 UA29 VA22 VG24 XK20 YE30"
  )
    .split(" ")
    .map((entry) => [entry.slice(0, 2), Number(entry.slice(2))]),
);

const hasIbanForm = (text: string): boolean => /^[A-Z]{2}\d{2}[A-Z0-9]{10,30}$/.test(text);

/** Returns whether the text is an IBAN with valid check digits. */
export function isIban(text: string): boolean {
  if (!hasIbanForm(text)) return false;
  const digits = (text.slice(4) + text.slice(0, 4)).replace(/[A-Z]/g, (letter) => String(letter.charCodeAt(0) - 55));
  return BigInt(digits) % 97n === 1n;
}

/**
 * Returns whether an account id is an IBAN with wrong check digits, in any letter case. Behind a bank's code, a number
 * may be that bank's own, so it counts as an IBAN only if its length is at most one off.
 */
export function hasMistypedIban(id: string): boolean {
  const parts = id.toUpperCase().split(":");
  return parts.some((part) => {
    const length = LENGTHS.get(part.slice(0, 2));
    // The digits 00, 01 and 99 pass the division, but no IBAN has them.
    const isRight = isIban(part) && !/^..(00|01|99)/.test(part);
    if (length === undefined || !hasIbanForm(part) || isRight) return false;
    return parts.length === 1 || Math.abs(part.length - length) <= 1;
  });
}
