/** Shows what a receipt proves, and each check that led to it. */
import type { ComponentChildren, JSX } from "preact";
import { MARKS, type Verdict } from "../verify-page/verdict.ts";
import { Card, Checks, Mark } from "./parts.tsx";
import type { Check } from "./proofs.ts";

export interface Judged extends Verdict {
  readonly checks: readonly Check[];
}

const Heading = ({ is }: Pick<Verdict, "is">): JSX.Element =>
  is === "replayed" ? <span class="mark warn">{MARKS[is]}</span> : <Mark holds={is === "valid"}>{MARKS[is]}</Mark>;

export function VerdictCard(props: Judged & { readonly children?: ComponentChildren }): JSX.Element {
  const { is, title, from, rows, checks, children } = props;
  return (
    <Card
      title={
        <>
          <Heading is={is} /> <bdi>{title}</bdi>
        </>
      }
      aside={<span class="soft">{from}</span>}
    >
      {children}
      {/* A column of ticks would make a refusal look like a success. */}
      {is === "refused" ? (
        <p class="problem">The receipt is genuine, and proves that this attempt moved no money.</p>
      ) : (
        <Checks checks={checks} />
      )}
      <dl class="facts">
        {rows.map(({ name, value, hex }) => [
          <dt key={name}>{name}</dt>,
          <dd key={`${name} value`}>{hex === true ? <code>{value}</code> : <bdi>{value}</bdi>}</dd>,
        ])}
      </dl>
    </Card>
  );
}
