import { create, Log, one } from '../replicated/commands.ts'
import { Desk } from './desk.ts'

export function started(body = 'hello'): Log {
  const log = new Log()
  log.apply(create({ client: '1', body }))
  return log
}

/** A desk that has had one command applied, so that it may have several in flight. */
export function settled(log: Log, client = one): Desk {
  return Desk.open(log, client).type('', '.').settle()
}
