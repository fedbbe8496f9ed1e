import { STATUS_CODES } from 'node:http'
import { z } from 'zod'
import { appVersion } from '../../app/version.ts'
import { type Route, stream } from '../operations/operation.ts'
import { problemSchema } from '../operations/problem.ts'
import { json } from './responses.ts'

/** Describes `routes` and itself. The document is built at the first request. */
export function openApiRoute(routes: readonly Route[]): Route {
  let document: object | undefined
  const { http } = stream('GET /v1/openapi.json', 'Read this description of the API', {
    produces: 'application/json',
    run: (): Response => {
      document ??= openApiDocument([...routes, http])
      return json(document)
    },
  })
  return http
}

export function openApiDocument(routes: readonly Route[]): object {
  const schemas = {}
  const content = (type: string, schema?: z.ZodType) => {
    if (schema === undefined) return { [type]: {} }
    // As input, the objects of a response stay open for the fields of later releases.
    const all = z.toJSONSchema(z.object({ schema }), { io: 'input', unrepresentable: 'any' })
    const text = JSON.stringify(all).replaceAll('#/$defs/', '#/components/schemas/')
    const { $defs, properties } = JSON.parse(text)
    Object.assign(schemas, $defs)
    return { [type]: properties }
  }
  const failure = {
    description: 'An error',
    content: content('application/problem+json', problemSchema),
  }
  const paths: Record<string, object> = {}
  for (const route of routes) {
    const { summary, params = {}, consumes, produces = 'application/json' } = route
    const [method = '', path = ''] = route.name
      .replace('{+', '{')
      .replace(/^\w+/, (verb) => verb.toLowerCase())
      .split(' ')
    const body = route.documentedBody ?? route.body
    const success = content(produces, route.output)
    const responses = statusesOf(route).map((status) => [
      status,
      { description: STATUS_CODES[status], content: success },
    ])
    const operation = {
      operationId:
        method + path.replace('/v1', '').replace(/\W+(\w?)/g, (_, first) => first.toUpperCase()),
      summary,
      ...(!path.startsWith('/v1/') && { security: [] }),
      parameters: Object.entries(params).map(([name, { schema, isRequired = false }]) => {
        const isInPath = path.includes(`{${name}}`)
        return { name, in: isInPath ? 'path' : 'query', required: isInPath || isRequired, schema }
      }),
      requestBody: (body ?? consumes) && {
        required: true,
        content: content(consumes ?? 'application/json', body),
      },
      responses: { ...Object.fromEntries(responses), default: failure },
    }
    paths[path] = { ...paths[path], [method]: operation }
  }
  return {
    openapi: '3.1.0',
    info: { title: 'Quire', version: appVersion },
    security: [{ token: [] }],
    paths,
    components: { schemas, securitySchemes: { token: { type: 'http', scheme: 'bearer' } } },
  }
}

function statusesOf({ isCreated, isPending, otherStatuses = [] }: Route): readonly number[] {
  const done = isCreated === true ? [201] : isCreated ? [200, 201] : [200]
  return [...done, ...(isPending ? [202] : []), ...otherStatuses]
}
