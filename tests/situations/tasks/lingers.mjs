// It waits after its goto, as the manual advises for pages that were open before the fault.
export default async function (page) {
    await page.goto('/');
    await page.waitForTimeout(1000);
    await page.getByRole('button', { name: 'Go' }).click();
    await page.getByText('Done').waitFor();
}
