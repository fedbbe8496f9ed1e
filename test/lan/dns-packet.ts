/** Just enough of RFC 1035 and RFC 6762 to forge announcements of Quire's service. */

export interface Answer {
  readonly name: string
  readonly type: number
  readonly ttl: number
  readonly data: Uint8Array
}

const service = '_quire._tcp.local'
const types = { a: 1, ptr: 12, txt: 16, srv: 33 } as const
const cluster = 'f'.repeat(32)

/** An unsolicited authoritative response. */
export function encodeAnswers(answers: readonly Answer[]): Uint8Array {
  const header = [0, 0, 0x84, 0, 0, 0, ...two(answers.length), 0, 0, 0, 0]
  const records = answers.flatMap(({ name, type, ttl, data }) => [
    ...labels(name),
    ...two(type),
    ...two(1),
    ...two(ttl >>> 16),
    ...two(ttl & 0xffff),
    ...two(data.length),
    ...data,
  ])
  return Uint8Array.from([...header, ...records])
}

/** With a time to live of 0 it is a goodbye. */
export function pointer(instance: string, ttl: number): Answer {
  return { name: service, type: types.ptr, ttl, data: labels(`${instance}.${service}`) }
}

/** All records of a service: its pointer, its address and its text fields. */
export function serviceOf(
  instance: string,
  at: { readonly address: string; readonly port: number; readonly ttl: number },
): readonly Answer[] {
  const name = `${instance}.${service}`
  const host = `${instance}.local`
  const { ttl } = at
  const where = Uint8Array.from([0, 0, 0, 0, ...two(at.port), ...labels(host)])
  const txt = ['v=1', `c=${cluster}`, 's=waiting', 'n=Forged'].flatMap((text) => [
    text.length,
    ...new TextEncoder().encode(text),
  ])
  return [
    pointer(instance, ttl),
    { name, type: types.srv, ttl, data: where },
    { name, type: types.txt, ttl, data: Uint8Array.from(txt) },
    { name: host, type: types.a, ttl, data: Uint8Array.from(at.address.split('.').map(Number)) },
  ]
}

function labels(name: string): Uint8Array {
  const bytes = name
    .split('.')
    .flatMap((label) => [label.length, ...new TextEncoder().encode(label)])
  return Uint8Array.from([...bytes, 0])
}

function two(value: number): readonly [number, number] {
  return [(value >>> 8) & 0xff, value & 0xff]
}
