/** The validators of src-shared run on every member and return English fragments. Those that a person can meet get a message here. */
import { type Message, message } from '../../../src-shared/i18n/message.ts'
import { tagsMax } from '../../../src-shared/notes/replicated/limits.ts'

type Row = readonly [reason: RegExp, toMessage: (limit: string) => Message]

const rows: readonly Row[] = [
  [/^the note was deleted$/, () => message('invalid.deleted', 'This note was deleted.')],
  [
    /^(?:the text is longer|it inserts more) than (.+)$/,
    (max) =>
      message(
        'invalid.text-too-long',
        'The text is longer than {max}. Split it into several notes.',
        { max },
      ),
  ],
  [
    /^the text grows too long$/,
    () =>
      message(
        'invalid.note-full',
        'This note has reached its maximum size. Continue in a new note.',
      ),
  ],
  [
    /^the title is longer than (\d+)/,
    (max) =>
      message('invalid.title-too-long', 'A title can have at most {max} characters.', { max }),
  ],
  [
    /^the notebook is longer than (\d+)/,
    (max) =>
      message(
        'invalid.notebook-too-long',
        'A notebook name can have at most {max} characters, including the notebooks it is in.',
        { max },
      ),
  ],
  [
    /^(?:a|the) tag is longer than (\d+)/,
    (max) => message('invalid.tag-too-long', 'A tag can have at most {max} characters.', { max }),
  ],
  [
    /^(?:too many|more than \d+|a note holds at most \d+) tags$/,
    () => message('invalid.too-many-tags', 'A note can have at most {max} tags.', { max: tagsMax }),
  ],
  [
    / contains a line break or a control character$/,
    () =>
      message(
        'invalid.control-character',
        'Titles and names can’t contain line breaks or control characters.',
      ),
  ],
  [
    /^it was reviewed already$/,
    () => message('conflict.resolved', 'This conflict was already resolved.'),
  ],
]

export function validationMessage(reason: string): Message {
  for (const [pattern, toMessage] of rows) {
    const found = pattern.exec(reason)
    if (found !== null) return toMessage(found[1] ?? '')
  }
  return message('invalid.other', 'This change can’t be saved: {reason}.', { reason })
}
