/** Size of one call: small enough to show progress, large enough to be fast. */
export const uploadBatchBytes = 1024 * 1024

/** Null: the file is gone, or may not be read. */
export async function base64Of(file: Blob): Promise<string | null> {
  try {
    const bytes = new Uint8Array(await file.arrayBuffer())
    let binary = ''
    for (let at = 0; at < bytes.length; at += 0x8000) {
      binary += String.fromCharCode(...bytes.subarray(at, at + 0x8000))
    }
    return btoa(binary)
  } catch (error) {
    if (error instanceof DOMException) return null
    throw error
  }
}
