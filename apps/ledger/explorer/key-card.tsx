/** The card on which the user makes, loads, saves or forgets the key of this browser. */
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import { demo } from "./live.ts";
import { welcome } from "./own-accounts.tsx";
import { Card, Problem } from "./parts.tsx";
import { forgetKey, key, makeKey, publicKeyOf, saveKey, takeKeyFile } from "./wallet.ts";

function HeldKey({ publicKey }: { readonly publicKey: string }): JSX.Element {
  const forget = (): void => {
    const question =
      "Delete this key from the browser? Unless you have saved it, you can never pay from its accounts again.";
    if (confirm(question)) forgetKey();
  };
  return (
    <>
      <dl class="facts">
        <dt>public key</dt>
        <dd>
          <code>{publicKey}</code>
        </dd>
      </dl>
      <p class="buttons">
        <button type="button" class="small" onClick={saveKey}>
          Save the key
        </button>
        <button type="button" class="small" onClick={forget}>
          Forget it…
        </button>
      </p>
      <p class="soft">The saved file is not encrypted. Whoever has it can pay from your accounts.</p>
    </>
  );
}

export function KeyCard(): JSX.Element {
  const [problem, setProblem] = useState<unknown>(undefined);
  const take = async (file: File | undefined): Promise<void> => {
    setProblem(undefined);
    if (file !== undefined) takeKeyFile(await file.text());
  };
  const make = async (): Promise<void> => {
    setProblem(undefined);
    const made = makeKey();
    if (demo.value !== undefined) await welcome(publicKeyOf(made));
  };
  return (
    <Card id="key" title="Your key">
      <p class="soft">It stays in this browser: the gateway gets signatures, and could not sign anything for you.</p>
      {key.value === undefined ? (
        <>
          <p class="buttons">
            <button type="button" class="primary" onClick={() => void make().catch(setProblem)}>
              {demo.value === undefined ? "Make a key" : "Make a key and open an account"}
            </button>
            <label class="button">
              Use a key file
              <input
                type="file"
                class="hidden"
                accept=".key,.json"
                onChange={({ currentTarget }) => void take(currentTarget.files?.[0]).catch(setProblem)}
              />
            </label>
          </p>
          {problem !== undefined && <Problem error={problem} />}
        </>
      ) : (
        <HeldKey publicKey={publicKeyOf(key.value)} />
      )}
    </Card>
  );
}
