import { Readable } from 'node:stream'
import { describe, expect, test } from '@jest/globals'
import { Blobs } from './blobs.ts'
import { digestOf, savedImage, savedLayout, scratch } from './saved-fixture.ts'
import { importSavedImage, manifestType } from './saved-image.ts'

describe('an image that an engine saved', () => {
  test('in its own format gets the manifest of a registry, with its layers in their order', async () => {
    using folder = scratch()
    const blobs = new Blobs(folder.path)
    const [manifest = '', ...parts] = await importSavedImage(
      savedImage('{"os":"linux"}', ['one', 'two!', 'one']),
      blobs,
    )
    const text = await blobs.text(manifest)
    const layer = (content: string) => ({
      mediaType: 'application/vnd.docker.image.rootfs.diff.tar',
      ...{ digest: digestOf(content), size: content.length },
    })
    expect(JSON.parse(text)).toEqual({
      schemaVersion: 2,
      mediaType: 'application/vnd.docker.distribution.manifest.v2+json',
      config: {
        mediaType: 'application/vnd.docker.container.image.v1+json',
        ...{ digest: digestOf('{"os":"linux"}'), size: 14 },
      },
      layers: [layer('one'), layer('two!'), layer('one')],
    })
    expect(manifestType(text)).toBe('application/vnd.docker.distribution.manifest.v2+json')
    expect(parts).toEqual(expect.arrayContaining(['{"os":"linux"}', 'one', 'two!'].map(digestOf)))
    expect(await blobs.text(digestOf('two!'))).toBe('two!')
  })

  test("with a registry's blobs keeps the manifest that it has", async () => {
    using folder = scratch()
    const blobs = new Blobs(folder.path)
    const manifest = '{"schemaVersion":2,"config":{},"layers":[]}'
    const [kept = ''] = await importSavedImage(savedLayout(manifest, ['{"os":"linux"}', 'one']), blobs)
    expect(kept).toBe(digestOf(manifest))
    expect(manifestType(await blobs.text(kept))).toBe('application/vnd.oci.image.manifest.v1+json')
    expect(await blobs.find(digestOf('one'))).toEqual({ digest: digestOf('one'), size: 3 })
  })

  test('that is torn, or none, is refused', async () => {
    using folder = scratch()
    const blobs = new Blobs(folder.path)
    async function* torn(): AsyncGenerator<Buffer> {
      for await (const chunk of savedImage('{}', ['x'.repeat(100_000)])) {
        yield chunk.subarray(0, 500)
        break
      }
      throw new Error('the engine has gone')
    }
    await expect(importSavedImage(torn(), blobs)).rejects.toThrow('the engine has gone')
    const none = (async function* () {
      yield Buffer.from('<html>'.repeat(1_000))
    })()
    await expect(importSavedImage(none, blobs)).rejects.toThrow('no tar archive')
  })

  test('that ends in the middle of a layer without an error is refused', async () => {
    using folder = scratch()
    const whole = Buffer.concat(await Array.fromAsync(savedImage('{}', ['x'.repeat(100_000)])))
    const half = Readable.from([whole.subarray(0, 50_000)])
    await expect(importSavedImage(half, new Blobs(folder.path))).rejects.toThrow(/torn|truncated/i)
  })
})

test.each([
  ['{"schemaVersion":2,"manifests":[]}', 'application/vnd.oci.image.index.v1+json'],
  ['{"os":"linux"}', undefined],
  ['a layer', undefined],
])('the type of %s is %s', (text, type) => expect(manifestType(text)).toBe(type))
