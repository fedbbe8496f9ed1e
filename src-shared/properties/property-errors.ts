/** Why a property cannot be changed. */
import { type Message, message } from '../i18n/message.ts'
import type { ForeignFrontMatter } from '../markdown/front-matter.ts'

export type PropertyError =
  ForeignFrontMatter | 'no-break-space' | 'braces' | 'nested' | 'unwritable'

export function explainPropertyError(error: PropertyError, name: string): Message {
  switch (error) {
    case 'invalid-yaml':
      return message(
        'property.invalid-yaml',
        'This note’s properties aren’t valid YAML. Open the note to fix them.',
      )
    case 'no-break-space':
      return message(
        'property.no-break-space',
        'This note’s properties have a no-break space where YAML needs a plain one. Open the note to replace it.',
      )
    case 'other-format':
      return message(
        'property.other-format',
        'This note’s front matter is TOML or another format that isn’t YAML. Edit it as text.',
      )
    case 'not-at-start':
      return message(
        'property.not-at-start',
        'This note’s front matter doesn’t begin in its first line. Remove the space before it.',
      )
    case 'braces':
      return message(
        'property.braces',
        'This note’s properties aren’t written as “name: value” lines. Edit them as text.',
      )
    case 'nested':
      return message(
        'property.nested',
        '“{name}” has a nested value. Open the note to edit it as YAML.',
        { name },
      )
    case 'too-long':
      return message('property.too-long', 'This note’s properties have reached their size limit.')
    case 'unwritable':
      return message('property.unwritable', 'This can’t be saved as a property.')
  }
}
