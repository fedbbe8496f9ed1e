import { message } from '../../../src-shared/i18n/message.ts'
import { pageBytesMax } from '../../../src-shared/ipc/clips.ts'

/** Apart from its limit, which the command line imports: a message would bring the formatter into every command. */
export const pageTooLarge = message('clip.too-large', 'The page is larger than {max} MiB.', {
  max: pageBytesMax / 2 ** 20,
})
