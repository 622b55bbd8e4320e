/** Checks international bank account numbers. */

const hasIbanForm = (text: string): boolean => /^[A-Z]{2}\d{2}[A-Z0-9]{10,30}$/.test(text);

/** Returns whether the text is an IBAN with valid check digits. */
export function isIban(text: string): boolean {
  if (!hasIbanForm(text)) return false;
  const digits = (text.slice(4) + text.slice(0, 4)).replace(/[A-Z]/g, (letter) => String(letter.charCodeAt(0) - 55));
  return BigInt(digits) % 97n === 1n;
}

export const isMistypedIban = (text: string): boolean => hasIbanForm(text) && !isIban(text);
