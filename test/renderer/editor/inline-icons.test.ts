import { expect, test } from 'vitest'
import {
  inkBrightnessMax,
  isDarkInk,
  isIconSize,
} from '../../../src-renderer/editor/media/inline-icons.ts'
import { iconSizeMax } from '../../../src-shared/markdown/picture-size.ts'

test('an icon is small in both directions', () => {
  expect(isIconSize(iconSizeMax, iconSizeMax)).toBe(true)
  expect(isIconSize(iconSizeMax + 1, 1)).toBe(false)
  expect(isIconSize(1, iconSizeMax + 1)).toBe(false)
})

test('only a dark drawing on a transparent background counts as ink', () => {
  const clear = [0, 0, 0, 0]
  expect(isDarkInk([inkBrightnessMax, 0, 0, 255, ...clear])).toBe(true)
  expect(isDarkInk([inkBrightnessMax + 1, 0, 0, 255, ...clear])).toBe(false)
  expect(isDarkInk([0, 0, 0, 255])).toBe(false)
  expect(isDarkInk(clear)).toBe(false)
})
