import { inlineHeaders, rangeOf } from '../../../src-shared/files/serving.ts'

/** An attachment or one range of it, with the headers that a device sends [V35]. Null: it is not to be had. */
export function attachmentResponse(file: Blob | null, rangeHeader: string | null): Response {
  if (file === null) return new Response(null, { status: 404 })
  const { size } = file
  const headers: Record<string, string> = { 'accept-ranges': 'bytes', ...inlineHeaders(file.type) }
  const range = rangeOf(rangeHeader ?? '', size)
  if (range === 'none') {
    return new Response(null, {
      status: 416,
      headers: { ...headers, 'content-range': `bytes */${size}` },
    })
  }
  const [from, to] = range ?? [0, size]
  if (range !== null) headers['content-range'] = `bytes ${from}-${to - 1}/${size}`
  return new Response(file.slice(from, to), {
    status: range === null ? 200 : 206,
    headers: { ...headers, 'content-length': String(to - from) },
  })
}
