/** Reading the text in pictures, as the device, the window and the command line know it. */

/** By Tesseract's names. It tries them in this order, and English first would drop the dots of “Fähre”. */
export const pictureLanguages = ['deu', 'eng', 'chi_sim'] as const
export type PictureLanguage = (typeof pictureLanguages)[number]

export interface PictureTextStatus {
  /** None: reading is off. */
  readonly languages: readonly PictureLanguage[]
  /** The different pictures outside the trash, and the scanned PDFs. */
  readonly total: number
  /** How many of them are still to be read. 0 while reading is off. */
  readonly pending: number
  /** The device runs on its battery. */
  readonly isPaused: boolean
}

export type PictureText =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'off' | 'pending' | 'unreadable' }

/** Whether the reader has a decoder for it. */
export function isReadablePicture({ type }: { readonly type: string }): boolean {
  return /^image\/(?:png|jpeg|gif|webp|bmp)$/.test(type)
}
