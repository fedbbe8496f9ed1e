export { isWithin } from '../../../../src-shared/markdown/labels.ts'
