/** Checks responses of the local API against its OpenAPI document. */
import { Ajv2020 } from 'ajv/dist/2020.js'
import { limitConnections } from '../../src-main/entry/serve/connections.ts'
import { openApiDocument } from '../../src-main/entry/serve/openapi.ts'
import { PageKeys } from '../../src-main/entry/serve/page-keys.ts'
import { allRoutes } from '../../src-main/entry/serve/routes.ts'

interface Described {
  readonly operationId: string
  readonly responses: Record<string, { content: Record<string, { schema?: object }> }>
}

export interface OpenApiDocument {
  readonly paths: Record<string, Record<string, Described>>
  readonly components: object
}

export const routes = allRoutes({ keys: new PageKeys(), connections: limitConnections() })

/** With closed objects, so that a field that the document lacks is an error. */
const { paths, components }: OpenApiDocument = JSON.parse(
  JSON.stringify(openApiDocument(routes)),
  (_key, value) =>
    value?.type === 'object' && value.properties
      ? { ...value, additionalProperties: false }
      : value,
)
const ajv = new Ajv2020({ strict: false, validateFormats: false })
const validators = new Map<object, ReturnType<typeof ajv.compile>>()
const problem = { $ref: '#/components/schemas/Problem' }
const patterns = Object.entries(paths).map(([path, methods]) => {
  const pattern = path.replace('{path}', '.+').replace(/\{\w+\}/g, '[^/]+')
  return { pattern: new RegExp(`^${pattern}(\\?|$)`), methods }
})

/** Throws unless the document describes this response: its status, its media type and its JSON body. */
export function checkResponse(
  method: string,
  path: string,
  { status, headers }: Pick<Response, 'status' | 'headers'>,
  body: unknown,
): void {
  const fail = (why: string): never => {
    throw new Error(`${method} ${path}: the response ${status} is not as documented: ${why}`)
  }
  const verb = method.toLowerCase()
  const found = patterns.find(({ pattern, methods }) => verb in methods && pattern.test(path))
  const type = headers.get('content-type')?.split(';')[0] ?? ''
  const content = found?.methods[verb]?.responses[status]?.content
  const isProblem = status >= 400 && type === 'application/problem+json'
  const described = isProblem ? { schema: problem } : (content?.[type] ?? content?.['*/*'])
  const { schema } = described ?? fail(`no such status with ${type}`)
  if (schema === undefined) return
  const validate = validators.get(schema) ?? ajv.compile({ ...schema, components })
  validators.set(schema, validate)
  if (!validate(body)) fail(ajv.errorsText(validate.errors))
}
