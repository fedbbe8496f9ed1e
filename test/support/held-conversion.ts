/**
 * Keeps canvases and bases attachments. A real group has them so from a start on old data, an import or a script's upload until its leader
 * has converted them, which is too short for a test to act in.
 */
import { onTestFinished } from 'vitest'
import type { Attachments } from '../../src-main/core/attachments/attachments.ts'
import { Conversion } from '../../src-main/core/attachments/data-notes/conversion.ts'

const { prototype } = Conversion
const { isDue, willConvert } = prototype
const exempt = new WeakSet<Conversion>()

/** Holds the conversion on every device of this process, also over restarts and joins, until `releaseConversion`. */
export function holdConversionAcrossTests(): void {
  prototype.isDue = function () {
    return exempt.has(this) && isDue.call(this)
  }
  prototype.willConvert = async function (record) {
    return exempt.has(this) && willConvert.call(this, record)
  }
}

/** The same, until the end of the test at the latest. */
export function holdConversion(): void {
  holdConversionAcrossTests()
  onTestFinished(releaseConversion)
}

export function releaseConversion(): void {
  Object.assign(prototype, { isDue, willConvert })
}

/** Lets this one membership convert while the others are held. */
export function allowConversion({ attachments }: { attachments: Attachments }): void {
  exempt.add(attachments.conversion)
}
