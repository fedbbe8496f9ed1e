/** Notes, titles and file names come from anywhere, and must not control the terminal. */

import { quoteForShell } from '../../../src-shared/basics/shell-word.ts'

const replacement = '\ufffd'

/** For a value inside a line: it can neither start a new line or column nor reorder the rest. */
export function printableField(text: string): string {
  return text.replace(/[\t\n]/g, ' ').replace(/[\p{Cc}\p{Bidi_Control}]/gu, replacement)
}

/** Keeps tabs, line ends (also CRLF), and the direction marks that ordinary right-to-left text uses. */
export function printableText(text: string): string {
  return text.replace(/(?![\t\n]|\r\n)[\p{Cc}\u202a-\u202e\u2066-\u2069]/gu, replacement)
}

/** Loses nothing. `JSON.stringify` alone leaves DEL, the C1 controls and the direction controls raw. */
export function printableJson(value: unknown): string {
  return JSON.stringify(value, null, 2).replace(
    /[\u007f-\u009f\p{Bidi_Control}]/gu,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )
}

export function quoteTitle(title: string): string {
  return `“${printableField(title) || 'Untitled'}”`
}

/** "1 note", "1,200 notes". Not `Intl`, which takes as long to load as a search takes. */
export function formatCount(count: number, noun: string): string {
  return `${String(count).replace(/\B(?=(\d{3})+$)/g, ',')} ${noun}${count === 1 ? '' : 's'}`
}

export function formatBytes(bytes: number): string {
  return bytes < 1e6 ? `${Math.ceil(bytes / 1e3)} KB` : `${(bytes / 1e6).toFixed(1)} MB`
}

/** "2026-05-03 04:10", in local time. */
export function formatTime(iso: string): string {
  const time = new Date(iso)
  const local = new Date(time.getTime() - time.getTimezoneOffset() * 60_000)
  return local.toISOString().slice(0, 16).replace('T', ' ')
}

/** A word for a command that the user may copy into a shell. */
export function shellWord(text: string): string {
  return quoteForShell(text, process.platform)
}
