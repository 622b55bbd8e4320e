/** Applies the parties' grants to the tree. They bind a gateway's key, whereas ACLs bind only its clients. */
import { getLease, textOf, type GrantTerms, type Signer } from "@narses/coordination/machine";
import type { AppReader } from "narses";
import type { TreeNode } from "./nodes.ts";
import type { Create } from "./operations.ts";
import { PERMISSION } from "./vocabulary.ts";

export const TERMS: GrantTerms = {
  ownPrefixOf: (party) => `/${party}`,
  hasPaths: true,
  rights: { import: "import any nodes while the tree is unused" },
  repair: {
    pattern: /^(?:none|[\w.@-]{1,64}:[A-Za-z0-9+/]{27}=)$/,
    describe: (digest) =>
      digest === "none" ? "removes the super user" : `lets whoever knows the password of ${digest} pass every ACL`,
  },
};

const CONTAINER = 4;

const bytesOf = (path: string): string => textOf(Buffer.from(path));

export const ownsSession = (store: AppReader, signer: Signer, session: string): boolean =>
  !signer.isBound || signer.owns(getLease(store, session)?.owner);

export const mayChange = (store: AppReader, signer: Signer, { path, owner }: TreeNode): boolean =>
  !signer.isBound || signer.mayWrite(bytesOf(path), owner === "" ? undefined : getLease(store, owner)?.owner);

export const isShared = (signer: Signer, path: string): boolean => signer.isBound && signer.isShared(bytesOf(path));

/** Curator creates missing ancestors as containers. Above the party's grants, they become persistent nodes. */
export function withLastingAncestor(signer: Signer, request: Create): Create {
  const isAbove = request.flags === CONTAINER && !signer.mayWrite(bytesOf(request.path));
  return isAbove ? { ...request, flags: 0 } : request;
}

/** Other parties may need an ancestor of a granted path too, so it must be persistent, empty and open to all. */
export function mayCreate(signer: Signer, path: string, { flags, data, acl }: Create): boolean {
  if (!signer.isBound || signer.mayWrite(bytesOf(path))) return true;
  const isOpen = acl.every(([permissions, scheme]) => permissions === PERMISSION.ALL && scheme === "world");
  return flags === 0 && (data?.length ?? 0) === 0 && isOpen && signer.leadsToGrant(bytesOf(path));
}
