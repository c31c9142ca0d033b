// Follows a link of leaving.html, and does not look at what comes of it.
export default async function (page) {
    await page.getByText('Loaded').waitFor();
    const isDownload = page.url().endsWith('?download');
    const left = isDownload ? page.waitForEvent('download') : page.waitForURL('**/account');
    await page.getByText(isDownload ? 'Export' : 'Account').click();
    await left;
}
