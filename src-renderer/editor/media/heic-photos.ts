/** Phones take photos as HEIC, which only Safari decodes. As a JPEG, such a photo shows on every device. */
import { heicType, kindBytes, typeOf } from '../../../src-shared/files/media.ts'
import type { NamedBytes } from '../../bridge/upload.ts'

/** iOS draws nothing on a larger canvas. */
export const photoPixelsMax = 4096 * 4096
const jpeg = { type: 'image/jpeg', quality: 0.9 } as const

/** Returns the file itself if it is no HEIC photo, or if this browser cannot convert it. */
export async function convertHeic(file: NamedBytes): Promise<NamedBytes> {
  try {
    const head = new Uint8Array(await file.slice(0, kindBytes).arrayBuffer())
    if (typeOf(head) !== heicType) return file
    const bytes = await file.slice(0, file.size).arrayBuffer()
    const photo = await createImageBitmap(new Blob([bytes], { type: heicType }))
    const converted = await encodeJpeg(photo).finally(() => photo.close())
    if (converted === null) return file
    return new File([converted], `${file.name.replace(/\.(?:hei[cf]|hif|jpe?g)$/i, '')}.jpg`)
  } catch {
    // Browsers fail in different ways. If the file cannot even be read, its upload says so.
    return file
  }
}

async function encodeJpeg(photo: ImageBitmap): Promise<Blob | null> {
  const scale = Math.min(1, Math.sqrt(photoPixelsMax / (photo.width * photo.height)))
  const width = Math.floor(photo.width * scale)
  const height = Math.floor(photo.height * scale)
  const canvas = new OffscreenCanvas(width, height)
  const context = canvas.getContext('2d')
  if (context === null) return null
  context.imageSmoothingQuality = 'high'
  context.drawImage(photo, 0, 0, width, height)
  // Drawing reports no failure, and a blank picture must not take the photo's place.
  const [, , , opacity] = context.getImageData(width / 2, height / 2, 1, 1).data
  if (opacity === 0) return null
  // What is transparent would turn black.
  context.globalCompositeOperation = 'destination-over'
  context.fillStyle = 'white'
  context.fillRect(0, 0, width, height)
  return canvas.convertToBlob(jpeg)
}
