/** What `quire device add` and `welcome` ask on a terminal, and refuse in a script until an option confirms it. */
import { type JoinConfirmation, joinConfirmations } from '../operations/join-confirmations.ts'
import { ApiError } from '../serve/api-client.ts'
import { CommandError, type Context } from './command.ts'
import { mismatchAdvice } from './device-lines.ts'
import { agrees, canAsk } from './prompt.ts'

type Confirmed = { readonly [Field in JoinConfirmation]?: boolean | undefined }

interface Question {
  readonly field: JoinConfirmation
  readonly advice: string
  readonly prompt: string
  readonly forScripts: string
}

const questions: readonly Question[] = [
  {
    field: 'mergeCollections',
    advice: mismatchAdvice,
    prompt: 'Join these different collections anyway?',
    forScripts: 'To merge them anyway, add --merge-collections.',
  },
  {
    field: 'leaveGroup',
    advice:
      'To add the other device to this group instead, run quire device code there, and enter that code here.',
    prompt: 'Leave the group and join?',
    forScripts: 'To leave this group anyway, add --leave-group.',
  },
]

/** Sends the request again after each question that the user agrees to. */
export async function withConfirmations<T>(
  context: Context,
  confirmed: Confirmed,
  send: (confirmed: Confirmed) => Promise<T>,
): Promise<T> {
  try {
    return await send(confirmed)
  } catch (error) {
    if (!(error instanceof ApiError && error.kind === 'to-confirm')) throw error
    const { message } = error
    const question = questions.find(({ field }) => message.endsWith(joinConfirmations[field]))
    if (question === undefined) throw error
    const { field, advice, prompt, forScripts } = question
    const warning = `${message.slice(0, -joinConfirmations[field].length).trimEnd()}\n${advice}`
    if (!canAsk(context) || context.out.isJson) throw new CommandError(`${warning}\n${forScripts}`)
    context.out.notice(warning)
    if (!(await agrees(context, prompt))) throw new CommandError('Nothing was changed.')
    return withConfirmations(context, { ...confirmed, [field]: true }, send)
  }
}
