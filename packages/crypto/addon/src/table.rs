//! Multiplies a fixed point by public scalars. All field and point arithmetic is curve25519-dalek's.

use curve25519_dalek::{EdwardsPoint, Scalar};

/// A scalar has one digit for each of its bytes.
const DIGITS: usize = 32;
/// Digits lie between -127 and 128, so a row needs only the multiples from 1 to 128.
const ROW: usize = 128;

/// Row `i` holds the multiples of `256^i` times the point.
pub struct Table(Vec<EdwardsPoint>);

impl Table {
    pub fn new(point: &EdwardsPoint) -> Table {
        let mut multiples = Vec::with_capacity(DIGITS * ROW);
        let mut unit = *point;
        for _ in 0..DIGITS {
            let mut multiple = unit;
            multiples.push(multiple);
            for _ in 1..ROW {
                multiple += unit;
                multiples.push(multiple);
            }
            unit = multiple + multiple;
        }
        Table(multiples)
    }

    /// Adds `scalar` times the point to `sum`. Its time depends on the scalar, which must therefore be public.
    pub fn add_multiple(&self, scalar: &Scalar, sum: &mut EdwardsPoint) {
        // A scalar is below 2^253, so its last digit leaves no carry.
        let mut carry = 0;
        for (row, byte) in self.0.as_chunks::<ROW>().0.iter().zip(scalar.as_bytes()) {
            let digit = usize::from(*byte) + carry;
            carry = usize::from(digit > ROW);
            match digit {
                0 | 256 => {}
                1..=ROW => *sum += &row[digit - 1],
                _ => *sum -= &row[256 - digit - 1],
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use curve25519_dalek::traits::Identity;
    use sha2::{Digest, Sha512};

    #[test]
    fn a_table_multiplies_like_the_library() {
        let hashed = |seed: u32| Scalar::from_bytes_mod_order_wide(&Sha512::digest(seed.to_le_bytes()).into());
        // These have every byte value in every digit, with and without a carry from the digit below.
        let patterned = (0..=255).flat_map(|byte| {
            [[byte, byte], [0xff, byte], [byte, 0xff], [0, byte], [byte, 0]].map(|pair| {
                let mut bytes: [u8; 32] = std::array::from_fn(|at| pair[at % 2]);
                bytes[31] &= 0x0f;
                Scalar::from_bytes_mod_order(bytes)
            })
        });
        let point = EdwardsPoint::mul_base(&hashed(0));
        let table = Table::new(&point);
        for scalar in patterned.chain((1..2_000).map(hashed)).chain([-Scalar::ONE]) {
            let mut sum = EdwardsPoint::identity();
            table.add_multiple(&scalar, &mut sum);
            assert_eq!(sum, point * scalar, "{scalar:?}");
        }
    }
}
