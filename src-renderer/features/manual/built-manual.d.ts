/** Made by manual-assets.config.ts. */
declare module 'virtual:manual' {
  export const chapters: readonly import('./pages.ts').ManualChapter[]
  /** By the name of the file in docs/. */
  export const pictures: ReadonlyMap<string, Pick<HTMLImageElement, 'src' | 'width' | 'height'>>
}
