// It sends a form, and goes on to the next page, as codegen records that.
export default async function (page) {
    await page.goto('/');
    await page.getByRole('button', { name: 'Save' }).click();
    await page.waitForURL('/news');
    await page.goto('/');
    await page.getByRole('button', { name: 'Go' }).click();
    await page.getByText('Done').waitFor();
}
