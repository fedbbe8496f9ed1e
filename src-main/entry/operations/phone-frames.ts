/** Answers a page's frames in a phone's worker: the rows that are for guests, and the phone's own calls. */
import { z } from 'zod'
import { jsonIn } from '../../../src-shared/basics/json.ts'
import { isHash } from '../../../src-shared/files/file.ts'
import { userError } from '../../../src-shared/i18n/fields.ts'
import { message } from '../../../src-shared/i18n/message.ts'
import type { GuestCalls } from '../../../src-shared/ipc/guest.ts'
import { phoneInstall } from '../../app/guest/guest-device.ts'
import type { Phone } from '../../app/guest/phone.ts'
import type { Log } from '../../consensus/replica/ports.ts'
import type { Operation, WindowCall } from './operation.ts'
import { runCall } from './run-call.ts'
import { dailyOperations } from './tables/daily.ts'
import { draftOperations } from './tables/drafts.ts'
import { fileOperations } from './tables/files.ts'
import { historyOperations } from './tables/history.ts'
import { linkOperations } from './tables/links.ts'
import { noteOperations } from './tables/notes.ts'
import { openNoteOperations } from './tables/open-notes.ts'
import { periodicOperations } from './tables/periodic.ts'
import { propertyOperations } from './tables/properties.ts'
import { searchOperations } from './tables/search.ts'
import { statusOperations } from './tables/status.ts'
import { taskOperations } from './tables/tasks.ts'
import { viewOperations } from './tables/views.ts'
import { callFrame, eventFrame, type Frame, respond } from './window-frames.ts'

/** A worker has one page. */
const window = 'phone'

/** Only the tables that have rows for guests, so that the worker holds nothing of the others. */
const deviceCalls = new Map(
  [
    ...noteOperations,
    ...openNoteOperations,
    ...draftOperations,
    ...propertyOperations,
    ...searchOperations,
    ...linkOperations,
    ...historyOperations,
    ...dailyOperations,
    ...periodicOperations,
    ...taskOperations,
    ...viewOperations,
    ...fileOperations,
    ...statusOperations,
  ].flatMap(({ call }: Operation) => (call?.isForGuests ? [[call.name, call] as const] : [])),
)

function own<Name extends keyof GuestCalls>(
  name: Name,
  input: z.ZodType<GuestCalls[Name]['params']>,
  run: (input: GuestCalls[Name]['params'], phone: Phone) => Promise<GuestCalls[Name]['result']>,
): [string, WindowCall] {
  return [name, { name, input, run, mayFail: false, isForGuests: true }]
}

const phoneCalls = new Map([
  own('guest/status', z.null(), async (_, phone) => phone.status()),
  own('guest/pair', z.object({ code: z.string(), name: z.string() }), (request, phone) =>
    phone.pair(request),
  ),
  own('guest/reconnect', z.object({ address: z.string().optional() }), async ({ address }, phone) =>
    phone.reconnect(address),
  ),
  own('guest/unsent', z.null(), (_, phone) => phone.unsent()),
  own('guest/export', z.null(), (_, phone) => phone.export()),
  own('guest/file', z.object({ hash: z.string() }), async ({ hash }, { device }) =>
    device !== null && isHash(hash) ? device.file(hash) : null,
  ),
])

const notOnPhone = userError(
  'not-now',
  message('guest.needs-member', 'This can’t be done on a phone. Use one of your computers.'),
)
const notOpen = userError('not-now', message('guest.not-open', 'No notes are open on this phone.'))

/** Sends the phone's events from now on. The result takes the page's frames, and ignores anything else. */
export function servePhone(
  phone: Phone,
  post: (frame: Frame) => void,
  log: Log,
): (text: string) => void {
  const send = (frame: Frame | null): void => {
    if (frame === null) return
    phone.announce()
    post(frame)
  }
  phone.events.subscribe((event) => send(eventFrame(event, window)))
  const answer = async ({ id, call: name, ask }: z.infer<typeof callFrame>): Promise<void> => {
    if (name === 'status/alive') return post({ id, answer: { install: phoneInstall, window } })
    await phone.opening
    const call = phoneCalls.get(name) ?? deviceCalls.get(name)
    const target = phoneCalls.has(name) ? phone : phone.device
    if (call === undefined) send({ id, problem: notOnPhone })
    else if (target === null) send({ id, problem: notOpen })
    else await respond(id, runCall(call, target, ask, window), send, log)
  }
  return (text) => {
    const frame = callFrame.safeParse(jsonIn(text)).data
    if (frame !== undefined) void answer(frame)
  }
}
