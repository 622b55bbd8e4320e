/** The view on which a payment is signed in this browser. `payment-state.ts` decides what its form sends. */
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import type { JSX } from "preact";
import type { SigningKey } from "narses/client";
import type { AccountsAnswer } from "../src/state-machine/questions.ts";
import { ask } from "./ask.ts";
import { KeyCard } from "./key-card.tsx";
import { AccountsNote, OwnAccounts, useOwnAccounts, type Own } from "./own-accounts.tsx";
import { Card, grouped, Problem, useLoaded } from "./parts.tsx";
import { Payer } from "./payer.ts";
import { PaymentCard } from "./payment-card.tsx";
import { fieldProblemsOf, unsettledOf, type Order, type Screen } from "./payment-state.ts";
import { key, publicKeyOf } from "./wallet.ts";

/** The oldest accounts are suggested as payees. Any other can be typed. */
const SUGGESTED = { type: "accounts", offset: 0, limit: 200 } as const;

const NOT_SENT: Partial<Record<Screen["is"], string>> = {
  held: "This payment was not sent, because the one below had no outcome yet. Settle that one, and then sign this one.",
  unstored:
    "This browser cannot store the payment, and could not keep it from being paid twice. Free some of its storage.",
};

interface FieldProps {
  readonly name: keyof Order;
  readonly label: string;
  readonly problem: string | undefined;
  /** Attributes of the input. */
  readonly input: JSX.IntrinsicElements["input"];
}

const Field = ({ name, label, problem, input }: FieldProps): JSX.Element => (
  <label class={problem === undefined ? "" : "wrong"}>
    <span>{label}</span>
    <input
      name={name}
      aria-invalid={problem !== undefined}
      aria-describedby={`${name}-problem`}
      autocomplete="off"
      {...input}
    />
    <small id={`${name}-problem`} role={problem === undefined ? undefined : "alert"}>
      {problem}
    </small>
  </label>
);

const Suggestions = ({ id, ids }: { readonly id: string; readonly ids: readonly string[] }): JSX.Element => (
  <datalist id={id}>
    {ids.map((each) => (
      <option key={each} value={each} />
    ))}
  </datalist>
);

function Form({ payer, found }: { readonly payer: Payer } & Pick<Own, "found">): JSX.Element {
  const state = payer.state.value;
  const [typed, setTyped] = useState<Partial<Order>>(() => unsettledOf(state.payments)?.order ?? {});
  const payees = useLoaded(
    (abort) => ask<AccountsAnswer>(`accounts?limit=${SUGGESTED.limit}`, SUGGESTED, abort),
    [found?.total],
  );
  const [first, second] = found?.proven ?? [];
  const asset = first?.holdings[0]?.asset ?? "EUR";
  const fields: Order = { from: first?.id ?? "", to: second?.id ?? "", amount: "", asset, reference: "", ...typed };
  const problems = fieldProblemsOf(state);
  const field = (name: keyof Order, label: string, input: FieldProps["input"] = {}): JSX.Element => {
    const onInput = ({ currentTarget: { value } }: { readonly currentTarget: HTMLInputElement }): void =>
      setTyped((former) => ({ ...former, [name]: value }));
    return (
      <Field name={name} label={label} problem={problems[name]} input={{ ...input, value: fields[name], onInput }} />
    );
  };
  const send = (): void => {
    // A second click must find the same order, even if the suggestions have changed since the first.
    setTyped({ ...typed, ...Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== "")) });
    payer.pay(Object.fromEntries(Object.entries(fields).map(([name, value]) => [name, value.trim()])) as Order);
  };
  const isSending = state.screen.is === "sending";
  const notSent = NOT_SENT[state.screen.is];
  const customers = payees.value?.result.accounts.filter(({ kind }) => kind === "customer") ?? [];
  return (
    <form
      class="form"
      noValidate
      onSubmit={(event) => {
        event.preventDefault();
        send();
      }}
    >
      <Suggestions id="own" ids={found?.accounts ?? []} />
      <Suggestions id="all" ids={customers.map(({ id }) => id)} />
      {field("from", "From", { list: "own" })}
      {field("to", "To", { list: "all" })}
      <div class="pair">
        {field("amount", "Amount", { inputMode: "decimal" })}
        {field("asset", "Asset")}
      </div>
      {field("reference", "Reference (optional)", { maxLength: 140, dir: "auto" })}
      <button type="submit" class="primary" disabled={isSending}>
        {isSending ? "Waiting for the replicas…" : "Sign and pay"}
      </button>
      {notSent !== undefined && <Problem error={notSent} />}
    </form>
  );
}

function WithKey({ signer }: { readonly signer: SigningKey }): JSX.Element {
  const publicKey = publicKeyOf(signer);
  const payer = useMemo(() => new Payer(signer), [publicKey]);
  const unsettled = unsettledOf(payer.state.value.payments);
  useEffect(() => {
    if (unsettled !== undefined) payer.notice();
  }, [unsettled?.idempotencyKey]);
  const own = useOwnAccounts(publicKey);
  // The form waits for the accounts that it suggests. It then stays, so that no later failure erases what was typed.
  const isFormReady = useRef(false);
  isFormReady.current ||= !own.isLoading || unsettled !== undefined;
  const first = own.found?.proven[0];
  const money = first?.holdings.map(({ asset, balance }) => `${grouped(balance)} ${asset}`).join(", ");
  return (
    <div class="columns">
      <div class="stack">
        <Card title="Pay" aside={first && <span class="soft">{`${money || "Nothing"} on ${first.id}`}</span>}>
          <AccountsNote own={own} publicKey={publicKey} />
          {isFormReady.current && <Form payer={payer} found={own.found} />}
        </Card>
        <PaymentCard payer={payer} />
      </div>
      <div class="stack">
        <KeyCard />
        {own.found !== undefined && own.found.total > 0 && <OwnAccounts found={own.found} signer={signer} />}
      </div>
    </div>
  );
}

export const Pay = (): JSX.Element =>
  key.value === undefined ? <KeyCard /> : <WithKey key={publicKeyOf(key.value)} signer={key.value} />;
