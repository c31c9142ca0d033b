// As codegen records it where the page has shown a dialog.
export default async function (page) {
    await page.goto('/');
    page.once('dialog', (dialog) => dialog.dismiss().catch(() => {}));
    await page.getByRole('button', { name: 'Go' }).click();
    await page.getByText('Done').waitFor();
}
