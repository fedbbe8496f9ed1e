/** Size of one call: small enough to show progress, large enough to be fast. */
export const uploadBatchBytes = 1024 * 1024

/** The part of `Blob` that uploads use. A file from the desktop app's dialog is no `Blob`: it is read as it is sent. */
export interface Bytes {
  readonly size: number
  slice(from: number, to: number): Pick<Blob, 'size' | 'arrayBuffer'>
}

export type NamedBytes = Bytes & Pick<File, 'name' | 'lastModified'>

/** Null: the file is gone, or may not be read. */
export async function base64Of(file: Pick<Blob, 'arrayBuffer'>): Promise<string | null> {
  try {
    return new Uint8Array(await file.arrayBuffer()).toBase64()
  } catch (error) {
    if (error instanceof DOMException) return null
    throw error
  }
}
