import { fail, type Outcome, ok } from '../../src-shared/base/outcome.ts'
import { readApiFile } from './api-file.ts'

/** A request from the command line to the running device's local API. */
export type Call = <T>(method: string, path: string, body?: unknown) => Promise<Outcome<T, string>>

const gone = 'Quire does not answer any more.'

/** Null if no device answers. Sends a probe, because a killed process leaves its api.json behind. */
export async function reach(dir: string): Promise<Call | null> {
  const file = await readApiFile(dir)
  if (file === null) return null
  const { api, token } = file
  const call: Call = async (method, path, body) => {
    const asked = fetch(api + path, {
      method,
      headers: { authorization: `Bearer ${token}`, 'content-type': 'application/json' },
      ...(body === undefined ? {} : { body: JSON.stringify(body) }),
    })
    const response = await asked.catch(() => null)
    if (response === null) return fail(gone)
    const answer = await response.json()
    return response.ok ? ok(answer as never) : fail(String((answer as { detail: unknown }).detail))
  }
  const status = await call('GET', '/v1/status')
  return !status.ok && status.error === gone ? null : call
}
