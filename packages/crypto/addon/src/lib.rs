//! Checks step 4 of the rule `ed25519-strict`, which `../src/rule.ts` states. This addon never sees a secret.

mod table;

use std::sync::LazyLock;

use curve25519_dalek::constants::ED25519_BASEPOINT_POINT;
use curve25519_dalek::edwards::CompressedEdwardsY;
use curve25519_dalek::traits::Identity;
use curve25519_dalek::{EdwardsPoint, Scalar};
use napi::{Error, Result};
use napi_derive::napi;
use sha2::{Digest, Sha512};

use table::Table;

static BASE_TABLE: LazyLock<Table> = LazyLock::new(|| Table::new(&ED25519_BASEPOINT_POINT));

/// A public key A, which the caller has already checked.
#[napi]
pub struct Key {
    bytes: CompressedEdwardsY,
    negated: EdwardsPoint,
    /// The multiples of −A.
    table: Option<Table>,
}

#[napi]
impl Key {
    #[napi(constructor)]
    pub fn new(public_key: &[u8]) -> Result<Key> {
        let invalid = || Error::from_reason("the public key is not a point on the curve");
        let bytes = CompressedEdwardsY::from_slice(public_key).map_err(|_| invalid())?;
        let negated = -bytes.decompress().ok_or_else(invalid)?;
        Ok(Key { bytes, negated, table: None })
    }

    #[napi]
    pub fn build_table(&mut self) {
        self.table = Some(Table::new(&self.negated));
    }

    #[napi]
    pub fn drop_table(&mut self) {
        self.table = None;
    }

    /// Returns whether encode([S]B − [k]A) = R.
    #[napi]
    pub fn verify(&self, message: &[u8], signature: &[u8]) -> bool {
        let Some((r, s)) = split(signature) else { return false };
        let hash = Sha512::new().chain_update(r).chain_update(self.bytes.as_bytes()).chain_update(message);
        let k = Scalar::from_bytes_mod_order_wide(&hash.finalize().into());
        let point = match &self.table {
            None => EdwardsPoint::vartime_double_scalar_mul_basepoint(&k, &self.negated, &s),
            Some(table) => {
                let mut sum = EdwardsPoint::identity();
                BASE_TABLE.add_multiple(&s, &mut sum);
                table.add_multiple(&k, &mut sum);
                sum
            }
        };
        point.compress().as_bytes() == r
    }
}

/// Returns R and S, unless the length is wrong or S is not below the order of the group.
fn split(signature: &[u8]) -> Option<(&[u8; 32], Scalar)> {
    let (r, s) = signature.split_first_chunk()?;
    Some((r, Option::from(Scalar::from_canonical_bytes(s.try_into().ok()?))?))
}
