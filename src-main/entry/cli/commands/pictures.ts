import {
  type PictureLanguage,
  pictureLanguages,
} from '../../../../src-shared/files/picture-text.ts'
import { type Command, usageError } from '../command.ts'
import { withDevice } from '../connection.ts'
import { formatCount } from '../printable.ts'

export const pictures: Command<object> = {
  usage: 'pictures [languages...]',
  summary: 'turn reading the text in pictures on or off',
  details: `Name the languages (${pictureLanguages.join(', ')}), or “off”. Without any, it shows the progress.`,
  examples: ['pictures eng deu', 'pictures off'],
  options: {},
  async run(context, words) {
    const languages = words.join() === 'off' ? [] : words.map(parseLanguage)
    const status = await withDevice(context, ({ api }) =>
      words.length === 0
        ? api.call('GET /v1/picture-text')
        : api.call('PUT /v1/picture-text', {}, { languages }),
    )
    const { total, pending, isPaused } = status
    const { out } = context
    const chosen = status.languages.join(' ') || 'off'
    const progress = `${total - pending} of ${formatCount(total, 'picture')} read`
    const forPeople = chosen === 'off' ? [chosen] : [chosen, progress]
    out.table(status, [out.isTerminal ? forPeople : [chosen, String(total), String(pending)]])
    if (isPaused && pending > 0) out.notice('Reading is paused while on battery.')
  },
}

function parseLanguage(word: string): PictureLanguage {
  const language = pictureLanguages.find((each) => each === word)
  if (language !== undefined) return language
  throw usageError(`Name languages (${pictureLanguages.join(', ')}), or only “off”.`)
}
