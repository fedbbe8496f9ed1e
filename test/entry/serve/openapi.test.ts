import { Validator } from '@seriousme/openapi-schema-validator'
import { expect, test } from 'vitest'
import { operations } from '../../../src-main/entry/operations/operations.ts'
import { openApiDocument } from '../../../src-main/entry/serve/openapi.ts'
import { checkResponse, type OpenApiDocument, routes } from '../../support/openapi.ts'
import released from '../operations/released.json' with { type: 'json' }

const document: OpenApiDocument = JSON.parse(JSON.stringify(openApiDocument(routes)))
const described = Object.entries(document.paths).flatMap(([path, methods]) =>
  Object.entries(methods).map(([method, each]) => ({
    ...each,
    name: `${method.toUpperCase()} ${path}`,
  })),
)

test('the document is valid OpenAPI 3.1, and all its references resolve', async () => {
  const validator = new Validator()
  expect(await validator.validate(structuredClone({ ...document }))).toEqual({ valid: true })
  expect(validator.version).toBe('3.1')
  expect(() => validator.resolveRefs()).not.toThrow()
})

test('the document has every route, the released ones too', () => {
  const names = described.map(({ name }) => name)
  expect(names.toSorted()).toEqual(routes.map(({ name }) => name.replace('{+', '{')).sort())
  const patterns = names.map((name) => name.replace(/\{path\}.*/, '*').replace(/\{(\w+)\}/g, ':$1'))
  expect(patterns).toEqual(expect.arrayContaining(released.routes))
})

test('every parameter in a path is declared', () => {
  for (const { name, params = {} } of routes) {
    const inPath = [...name.matchAll(/\{\+?(\w+)\}/g)].map(([, each]) => each)
    expect(Object.keys(params), name).toEqual(expect.arrayContaining(inPath))
  }
})

test('no two operations have the same id or window call', () => {
  const calls = operations.flatMap((row) => ('call' in row ? row.call.name : []))
  const names = [...calls, ...described.map(({ operationId }) => operationId)]
  expect(names.filter((name, at) => names.indexOf(name) !== at)).toEqual([])
})

test('the check of responses rejects a wrong status, a missing field and an undocumented one', () => {
  const headers = new Headers({ 'content-type': 'application/json' })
  const check = (status: number, body: unknown) => () =>
    checkResponse('POST', '/v1/notes?wait=0', { status, headers }, body)
  expect(check(201, { id: 'a', rev: 1, index: 2 })).not.toThrow()
  expect(check(204, { id: 'a', rev: 1, index: 2 })).toThrow('no such status')
  expect(check(201, { id: 'a', index: 2 })).toThrow("required property 'rev'")
  expect(check(201, { id: 'a', rev: 1, index: 2, isRepeat: true })).toThrow('additional properties')
})
