/** A `base` fence, also in a quote or a list. */
const baseFence = /^[> \t-]*```base\r?\n[^`]*(?:`(?!``)[^`]*)*```$/gm

/** A reader sees views there, and no words. This needs no parse. */
export function withoutBaseFences(text: string): string {
  return text.includes('```base') ? text.replace(baseFence, '') : text
}
