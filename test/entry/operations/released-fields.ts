import { openApiDocument } from '../../../src-main/entry/serve/openapi.ts'
import { routes } from '../../support/openapi.ts'

/** For each route and each named schema of the OpenAPI document: the fields of its response, as `path: type`. */
export function responseFields(): Record<string, string[]> {
  const { paths, components } = JSON.parse(JSON.stringify(openApiDocument(routes)))
  const ofRoutes = Object.entries(paths).flatMap(([path, methods]) =>
    Object.entries(methods).map(([method, { responses }]) => [
      `${method.toUpperCase()} ${path}`,
      Object.values(responses)[0].content['application/json']?.schema,
    ]),
  )
  const all = [...ofRoutes, ...Object.entries(components.schemas)].filter(([, schema]) => schema)
  return Object.fromEntries(all.map(([name, schema]) => [name, [...new Set(fields(schema, ''))]]))
}

function fields(schema, path: string): string[] {
  const { $ref, anyOf, properties, required = [], items, type = 'any' } = schema
  if (anyOf) return anyOf.flatMap((each) => fields(each, path))
  if (items) return fields(items, `${path}[]`)
  if (!properties) return [`${path}: ${$ref?.split('/').at(-1) ?? type}`]
  return Object.entries(properties).flatMap(([name, each]) =>
    fields(each, `${path}.${name}${required.includes(name) ? '' : '?'}`),
  )
}
