/** The program of the worker that parses one PDF. pdf-assets.config.ts puts the import of the parser before it. */
import { listPagesOnce } from '../../../src-shared/files/pdf-page-list.ts'
import { makeStreamsIterable } from './iterable-streams.ts'

makeStreamsIterable()
listPagesOnce()
