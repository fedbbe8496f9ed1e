import { pictureLanguages } from '../../../../src-shared/files/picture-text.ts'

/** What a build copies into `dist/ocr/`: each name there, with its file in a package. */
export const tesseractFiles: Readonly<Record<string, string>> = {
  'core.cjs': 'tesseract.js-core/tesseract-core-simd-lstm.js',
  'core.wasm': 'tesseract.js-core/tesseract-core-simd-lstm.wasm',
  ...Object.fromEntries(
    pictureLanguages.map((language) => [
      `${language}.traineddata.gz`,
      `@tesseract.js-data/${language}/4.0.0_best_int/${language}.traineddata.gz`,
    ]),
  ),
}
