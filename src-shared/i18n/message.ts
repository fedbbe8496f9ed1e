/** A text that the device makes and a window shows: it travels as a code and parameters, beside its English. */
import { formatText, markTranslated, translateKey } from './translate.ts'

export type MessageParams = Readonly<Record<string, string | number | Message>>

export interface Message {
  /** Never changes once released, however the text is reworded. */
  readonly code: string
  readonly params: MessageParams
  /** Always English: what the API, the log and the command line show. */
  readonly text: string
}

/** `message('pairing.wrong-code', 'Wrong code. {left, plural, one {# attempt} other {# attempts}} left.', { left })` */
export function message(code: string, english: string, params: MessageParams = {}): Message {
  const values = mapMessages(params, (inner) => inner.text)
  return { code, params, text: formatText(english, 'en', values) }
}

/** The message in the language of this process; its English if the code is unknown here. */
export function translate({ code, params, text }: Message): string {
  return translateKey(code, mapMessages(params, translate)) ?? markTranslated(text)
}

function mapMessages(
  params: MessageParams,
  toText: (inner: Message) => string,
): Record<string, string | number> {
  const entries = Object.entries(params)
  return Object.fromEntries(
    entries.map(([name, value]) => [name, typeof value === 'object' ? toText(value) : value]),
  )
}
