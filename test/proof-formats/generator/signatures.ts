/** The vectors of the rule `ed25519-strict`. */
import type { Input, Vector } from "../vector.ts";
import { fromHex } from "./bytes.ts";
import { accepted, refused } from "./expectations.ts";

/** TEST 2 of RFC 8032, section 7.1. */
const KEY = "3d4017c3e843895a92b70aa74d1b7ebc9c982ccf2ec4968cc0cd55f12af4660c";
const R = "92a009a9f0d4cab8720e820b5f642540a2b27b5416503f8fb3762223ebdb69da";
const S = "085ac1e43e15996e458f3613d0f11d8c387b2eaeb4302aeeb00d291612bb0c00";
const S_PLUS_L = "f52db7415978abc61b2c2eb6aeebfca0387b2eaeb4302aeeb00d291612bb0c10";
const ONE = "01".padEnd(64, "0");
const BASE_POINT = "58".padEnd(64, "6");

const signed = (publicKey: string, signature: string, message = "72"): Input => ({
  form: "signature",
  publicKey: fromHex(publicKey),
  message: fromHex(message),
  signature: fromHex(signature),
});

export const signatureVectors = (): readonly Vector[] => [
  accepted("signature", signed(KEY, R + S), {}),
  refused("K1-off-the-curve", signed("02".padEnd(64, "0"), R + S), "No equation can be computed without a point."),
  refused("K1-not-canonical", signed(`ee${"ff".repeat(30)}7f`, BASE_POINT + ONE), "The point also has small order."),
  // With the neutral element as the key, [1]B = R holds for every message.
  refused("K2-neutral-key", signed(ONE, BASE_POINT + ONE)),
  // The key is [7]B plus a point of order 8. R was chosen so that k is a multiple of 8, and the equation holds.
  refused(
    "K3-mixed-order-key",
    signed(
      "16b981d0b88cdf3ab9fa87190822fe4905b475efda3aec7c34abfa92c19320f4",
      "2f1132ca61ab38dff00f2fea3228f24c6c71d58085b80e47e19515cb27e8d0475fb5aa2b5aa98ebced286a84117407bc266d9df03c7ca96e61928b8b1e97b206",
    ),
  ),
  // The same with the point of order 2, which some checks of keys overlook.
  refused(
    "K3-key-with-order-2",
    signed(
      "359dbf604a3b3bedc20d5408b9d4770fbe52c922979b3178d02ab8d41c9c3a4e",
      "5866666666666666666666666666666666666666666666666666666666666666d5bb3443050eef4cd2e8ff24be817e7ff50bd9c1e804cb2f7895797e493f5504",
    ),
  ),
  refused("K4-s-plus-l", signed(KEY, R + S_PLUS_L)),
  // The key is [7]B, R is the neutral element, and S is 7k.
  refused(
    "K5-neutral-r",
    signed(
      "b862409fb5c4c4123df2abf7462b88f041ad36dd6864ce872fd5472be363c5b1",
      "01000000000000000000000000000000000000000000000000000000000000001c2593c52c1528c8edfa377346e4969a26c28592e3964e569769d7764bc1b70b",
    ),
  ),
  refused("K6-other-message", signed(KEY, R + S, "73")),
  // R has a component of order 8, so the equation holds only if it is multiplied by the cofactor.
  refused(
    "K6-needs-cofactor",
    signed(
      KEY,
      "86ec0678ec23d84b295114ed96d9f75c377edbf1aa67893a0219db78f3070ad80dff8d78b229bce8ced89a05aaea800642c11730d90e260c74b62ff3306a000b",
    ),
  ),
];
