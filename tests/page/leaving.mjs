// Follows a link of leaving.html, and does not look at what comes of it. With ?astray it first visits a page that is
// never there; with ?download it goes on once the download is over.
export default async function (page) {
    const start = page.url();
    if (start.endsWith('?astray')) {
        await page.goto('/nowhere');
        await page.goto(start);
    }
    await page.getByText('Loaded').waitFor();
    if (start.endsWith('?download')) {
        const download = page.waitForEvent('download');
        await page.getByText('Export').click();
        await (await download).failure();
        await page.reload();
    } else {
        await Promise.all([page.waitForURL('**/account'), page.getByText('Account').click()]);
    }
}
