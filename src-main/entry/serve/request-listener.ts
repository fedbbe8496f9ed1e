import { getRequestListener } from '@hono/node-server'

const dotSegment = /(?<=\/)(?:\.|%2e){1,2}(?=\/|$)/gi

/** The adapter refuses a path with `%2e` or `%2e%2e` as a segment. Here those mean `.` and `..`, as in every release. */
export const requestListener: typeof getRequestListener = (respond, options) => {
  const listener = getRequestListener(respond, options)
  return (request, response) => {
    request.url &&= request.url.replace(/^[^?#]*/, (path) =>
      path.replace(dotSegment, decodeURIComponent),
    )
    return listener(request, response)
  }
}
