import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { KnownPicture } from './known-pictures.ts'

/** Each `NAME.jpg` of the folder, with the English text that `NAME.txt` gives for it. */
export function transcribedPictures(folder: string): KnownPicture[] {
  return globSync('*.jpg', { cwd: folder }).map((name) => ({
    name,
    language: 'eng',
    isPhoto: true,
    lines: readFileSync(join(folder, name.replace(/jpg$/, 'txt')), 'utf8').split('\n'),
    bytes: readFileSync(join(folder, name)),
  }))
}
